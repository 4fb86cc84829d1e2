-- Supports dsqlsim.snapshot() and dsqlsim.reset(), which the class ClusterSnapshots carries out.

create or replace function dsqlsim.snapshot() returns text language sql
  begin atomic select dsqlsim.request('snapshot', '', ''); select 'ok'; end;
create or replace function dsqlsim.snapshot(purpose text) returns text language sql
  begin atomic select dsqlsim.request('snapshot', 'for', purpose); select 'ok'; end;
create or replace function dsqlsim.reset() returns text language sql
  begin atomic select dsqlsim.request('reset', '', ''); select 'ok'; end;

-- Returns the state of the client's sequences, as the arguments of dsqlsim.restore_sequences.
create or replace function dsqlsim.sequence_states(out ids oid[], out last_values bigint[], out called boolean[])
language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
declare
  id regclass;
  state record;
begin
  perform dsqlsim.require_statement('select * from dsqlsim.sequence_states(');
  ids = array(select seqrelid from pg_sequence
    where seqrelid <> all ('{information_schema.dsqlsim_clock, information_schema.dsqlsim_session}'::regclass[]) order by 1);
  last_values = '{}';
  called = '{}';
  foreach id in array ids loop
    execute format('select last_value, is_called from %s', id) into state;
    last_values = last_values || state.last_value;
    called = called || state.is_called;
  end loop;
end $$;

create or replace function dsqlsim.restore_sequences(ids oid[], last_values bigint[], called boolean[]) returns void
language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
begin
  perform dsqlsim.require_statement('select dsqlsim.restore_sequences(');
  perform setval(id, last_value, is_called) from unnest(ids, last_values, called) s (id, last_value, is_called);
end $$;

-- No trigger sees a large object. This text changes with each write to one.
create or replace function dsqlsim.large_objects() returns text language sql security definer set search_path = pg_catalog, pg_temp
  return (select concat(count(*), ' ', sum(xmin::text::bigint))
    from (select xmin from pg_largeobject_metadata union all select xmin from pg_largeobject) versions);

-- Returns the statements that give a new session this session's settings and advisory locks, and releases the locks.
-- The argument names the settings that pg_settings may not list. See the class ReopeningBackend.
create or replace function dsqlsim.hand_over(names text[], out settings text[], out locks text[]) language plpgsql as $$
declare
  held record;
  released boolean;
begin
  settings = array(
    select format('select dsqlsim_set(%L, %L, false)', name, current_setting(name))
    from (select lower(name) from pg_catalog.pg_settings where source in ('session', 'user') and name !~ '^transaction_'
      union select unnest(names || '{role}'::text[])) s (name)
    where current_setting(name, true) is not null and name !~ '^(transaction_|session_authorization$|seed$)'
    order by name = 'role', name);
  locks = '{}';
  for held in
    select case objsubid when 1 then format('%L::int8', classid::int8 << 32 | objid::int8)
        else format('%L::int4, %L::int4', classid::int4, objid::int4) end as key,
      case mode when 'ShareLock' then '_shared' else '' end as shared
    from pg_catalog.pg_locks where locktype = 'advisory' and pid = pg_backend_pid()
  loop
    loop -- A session can hold a lock several times.
      execute format('select pg_advisory_unlock%s(%s)', held.shared, held.key) into released;
      exit when not released;
      locks = locks || format('select pg_try_advisory_lock%s(%s)', held.shared, held.key);
    end loop;
  end loop;
end $$;

-- Stands in for a prepared statement that a reset has made invalid. See the class CarriedStatements.
create or replace function dsqlsim.stale_statement() returns void language plpgsql as $$
begin
  raise feature_not_supported using message = 'the prepared statement does not fit the schema that dsqlsim.reset() has restored',
    hint = 'Deallocate it, and prepare it again.';
end $$;

-- This comes last, so that the engine's own DDL does not fire it.
create event trigger dsqlsim_guard on ddl_command_start execute function dsqlsim.guard_ddl();
