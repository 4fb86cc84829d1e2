-- Deferred constraint triggers. PostgreSQL commits after each statement, so the session keeps their events until its own COMMIT.
-- A trigger function cannot be called, so an event is the call of an ordinary copy of that function.

create or replace function dsqlsim.deferrable_triggers() returns setof pg_trigger language sql stable
  begin atomic
    select * from pg_trigger where tgdeferrable and not tgisinternal and exists (
      select from pg_proc p join pg_language l on l.oid = prolang where p.oid = tgfoid and lanname = 'plpgsql');
  end;

-- Copies the function of each deferrable trigger. A copy has no dependencies, because it must not prevent a client's DROP.
create or replace function dsqlsim.copy_trigger_functions() returns void language plpgsql set check_function_bodies = off as $$
declare
  t record;
  copied regproc;
begin
  delete from pg_proc where proname ~ '^deferred_' and pronamespace = 'dsqlsim'::regnamespace;
  for t in select tgconstraint, tgrelid, p.* from dsqlsim.deferrable_triggers() join pg_proc p on p.oid = tgfoid loop
    execute format('create function dsqlsim.deferred_%s(old %s, new %2$s, tg_op text, tg_name name, tg_relid oid, tg_table_schema name,
      tg_table_name name, tg_relname name, tg_when text, tg_level text, tg_nargs int, tg_argv text[])
      returns record language plpgsql as %3$L', t.tgconstraint, dsqlsim.qualified(t.tgrelid), t.prosrc);
    copied = 'dsqlsim.deferred_' || t.tgconstraint;
    delete from pg_depend where classid = 'pg_proc'::regclass and objid = copied;
    delete from pg_shdepend where classid = 'pg_proc'::regclass and objid = copied
      and dbid = (select oid from pg_database where datname = current_database());
    update pg_proc set proowner = t.proowner, prosecdef = t.prosecdef, proconfig = t.proconfig where oid = copied;
  end loop;
end $$;

-- Reports an event with its number in the statement. The rollback of a subtransaction also takes back the numbers of its events.
create or replace function dsqlsim.defer_event() returns trigger language plpgsql set search_path = pg_catalog, pg_temp
set datestyle = iso set intervalstyle = postgres set extra_float_digits = 3 as $$
declare
  id oid = (select tgconstraint from pg_trigger where tgrelid = tg_relid and tgname = tg_name);
  number int = current_setting('dsqlsim.events');
begin
  perform dsqlsim_set('dsqlsim.events', (number + 1)::text, true), dsqlsim.request('trigger', number || ' ' || id,
    format('select dsqlsim.deferred_%s(%L, %L, %L, %L, %L, %L, %L, %L, %L, %L, %L, %L)', id, old, new, tg_op, tg_name, tg_relid,
      tg_table_schema, tg_table_name, tg_table_name, tg_when, tg_level, tg_nargs, tg_argv));
  return null;
end $$;

-- Makes the triggers of some constraints report their events instead of firing. The same PostgreSQL transaction undoes this.
create or replace function dsqlsim.divert_triggers(constraints oid[], diverted boolean) returns void language plpgsql security definer
set search_path = pg_catalog, pg_temp as $$
begin
  perform dsqlsim.require_statement('select dsqlsim.divert_triggers(');
  update pg_trigger t set tgfoid = case when diverted then 'dsqlsim.defer_event'::regproc::oid else (
      select p.oid from pg_depend join pg_proc p on refclassid = 'pg_proc'::regclass and p.oid = refobjid
      where classid = 'pg_trigger'::regclass and objid = t.oid and prorettype = 'trigger'::regtype) end
    where tgconstraint = any (constraints);
  -- Touching a table's entry makes the backend reload its triggers.
  update pg_class set relhastriggers = true where oid = any (array(select tgrelid from pg_trigger where tgconstraint = any (constraints)));
  if diverted then
    perform dsqlsim_set('dsqlsim.events', '0', true);
  else
    perform dsqlsim.request('trigger', current_setting('dsqlsim.events')::int::text, '');
  end if;
end $$;

-- An insert into this view runs an event with the caller's rights. The detour gives pg_trigger_depth() its true value.
create or replace view dsqlsim.due_events as select null::text as call where false;
create or replace function dsqlsim.run_event() returns trigger language plpgsql as $$
begin
  perform dsqlsim.require_statement('select dsqlsim.fire_triggers(');
  execute new.call;
  return null;
end $$;
create or replace trigger dsqlsim_fire instead of insert on dsqlsim.due_events for each row execute function dsqlsim.run_event();
create or replace function dsqlsim.fire_triggers(calls text[]) returns void language sql
  begin atomic insert into dsqlsim.due_events select unnest(calls); end;

grant insert on dsqlsim.due_events to public;
revoke execute on function dsqlsim.copy_trigger_functions, dsqlsim.defer_event, dsqlsim.run_event from public;
