-- Generates the triggers that report changed rows. They run with the client's rights, and need none on the table.

-- Stops a statement that changes far more than a transaction may, before its reports exhaust the memory.
create or replace function dsqlsim.exceeded(bytes int) returns void language plpgsql as $$
begin
  raise program_limit_exceeded using message = case when bytes > current_setting('dsqlsim.row_cost')::int
    then 'transaction size limit exceeded' else 'transaction row limit exceeded' end;
end $$;

-- Returns the SET clauses that give a table's rows the text that the session of the class RowMover prints.
-- Fixing a setting costs time for every row, so only those are fixed on which the text of a column may depend.
create or replace function dsqlsim.formats_sql(tab oid) returns text language plpgsql stable as $$
declare
  used regtype[] = array(select atttypid from pg_attribute
    where attrelid = any (array(select indexrelid from pg_index where indrelid = tab and indisunique) || tab)
      and attnum > 0 and not attisdropped);
begin
  return (
    select string_agg('set ' || setting, ' ' order by setting)
    from (values ('datestyle = iso', '{date, timestamp, timestamptz}'::regtype[]), ('timezone = utc', '{timestamptz}'),
      ('intervalstyle = postgres', '{interval}'), ('extra_float_digits = 3', '{float4, float8}'), ('bytea_output = hex', '{bytea}'))
      as f (setting, types)
    where used && types or not used <@ '{int2, int4, int8, numeric, bool, text, varchar, bpchar, uuid, json, jsonb, date, timestamp,
      timestamptz, interval, float4, float8, bytea}'::regtype[]);
end $$;

create or replace function dsqlsim.install_capture(tab oid) returns void language plpgsql as $install$
declare
  formats text = dsqlsim.formats_sql(tab);
begin
  -- A type such as regclass prints its values by the search path.
  execute format('create or replace function dsqlsim.capture_%s() returns trigger language plpgsql %s %s as %L',
    tab, formats,
    (select 'set search_path = "$user", public' from pg_attribute
      where attrelid = tab and attnum > 0 and format_type(atttypid, -1) ~ '^reg' limit 1),
    format($body$
      #variable_conflict use_column
      declare _old text; _new text;
      begin
        -- PL/pgSQL prepares each expression again in every transaction, so a call evaluates as few as possible.
        -- The budget shrinks with each notice. It grows only if a subtransaction is rolled back or the settings are reset.
        if tg_op = 'UPDATE' then
          _old = old; _new = new;
          raise info sqlstate 'DS001' using message = '%4$s ' || current_setting('dsqlsim.budget'),
            detail = _old, hint = %1$s, schema = old.ctid,
            column = _new, datatype = %2$s, table = new.ctid %3$s;
        elsif tg_op = 'INSERT' then
          _new = new;
          raise info sqlstate 'DS001' using message = '%4$s ' || current_setting('dsqlsim.budget'),
            column = _new, datatype = %2$s, table = new.ctid %3$s;
        else
          _old = old;
          raise info sqlstate 'DS001' using message = '%4$s ' || current_setting('dsqlsim.budget'),
            detail = _old, hint = %1$s, schema = old.ctid;
        end if;
        if dsqlsim_set('dsqlsim.budget', (current_setting('dsqlsim.budget')::int
            - greatest(octet_length(concat(_old, _new)), current_setting('dsqlsim.row_cost')::int))::text, true) ^@ '-' then
          perform dsqlsim.exceeded(octet_length(concat(_old, _new)));
        end if;
        return null;
      end $body$, dsqlsim.keys_sql(tab, 'old', false), dsqlsim.keys_sql(tab, 'new', false),
      ', constraint = ' || dsqlsim.references_sql(tab), tab));
  execute format('revoke execute on function dsqlsim.capture_%s from public', tab);
  perform dsqlsim.install_lock_report(tab, formats);
  if not exists (select from pg_trigger where tgrelid = tab and tgname = 'dsqlsim_capture') then
    execute format('create trigger dsqlsim_capture after insert or update or delete on %s for each row
      execute function dsqlsim.capture_%s()', tab::regclass, tab);
  end if;
  update pg_trigger set tgisinternal = true, tgenabled = 'O' where tgrelid = tab and tgname = 'dsqlsim_capture';
  perform dsqlsim.adapt(tab);
  -- Touching the table's entry makes every backend reload its triggers.
  update pg_class set relhastriggers = true where oid = tab;
end $install$;

create or replace function dsqlsim.client_tables() returns setof oid language sql stable
  begin atomic
    select oid from pg_class where oid >= 16384 and relkind = 'r'
      and relnamespace not in ('dsqlsim'::regnamespace, 'information_schema'::regnamespace);
  end;

-- Generates the code for some tables after DDL, and for all tables that lack it. Null stands for all tables.
create or replace function dsqlsim.install(changed oid[]) returns void language plpgsql security definer
set search_path = pg_catalog, pg_temp set plan_cache_mode = force_generic_plan set enable_seqscan = off as $install$
declare
  tables oid[] = array(select dsqlsim.client_tables() order by 1);
  tab oid;
begin
  perform dsqlsim.require_statement('select dsqlsim.install(');
  if changed is null then
    perform dsqlsim.patch_clock(true);
  end if;
  perform dsqlsim.copy_trigger_functions();
  -- A client owns its tables, so it can drop or disable the engine's triggers.
  foreach tab in array array(select unnest(coalesce(changed, tables)) union (select unnest(tables) except
    select tgrelid from pg_trigger where tgname in ('dsqlsim_capture', 'dsqlsim_guard') and tgenabled = 'O'
    group by 1 having count(*) = 2) order by 1)
  loop
    if tab = any (tables) then
      perform dsqlsim.install_capture(tab);
    elsif to_regproc('dsqlsim.capture_' || tab) is not null then
      execute format('drop function dsqlsim.capture_%s, dsqlsim.locked_%1$s', tab);
    end if;
  end loop;
end $install$;

-- Reports the final budget, which shows whether a subtransaction may have undone the last changes.
create or replace function dsqlsim.end_capture() returns void language plpgsql as $$
begin
  raise info sqlstate 'DS001' using message = ' ' || current_setting('dsqlsim.budget');
end $$;

-- Returns those of some places in a table that hold a row.
create or replace function dsqlsim.occupied(tab regclass, places tid[], out occupied tid[]) language plpgsql security definer
set search_path = pg_catalog, pg_temp as $$
begin
  perform dsqlsim.require_statement('select dsqlsim.occupied(');
  execute format('select array(select ctid from only %s where ctid = any ($1))', tab) into occupied using places;
end $$;

revoke execute on function dsqlsim.install_capture from public;
