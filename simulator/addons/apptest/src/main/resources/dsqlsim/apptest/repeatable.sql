-- Makes a scratch database repeatable and reusable. A superuser runs this once, before the application's schema.

-- Random values come from a sequence, which each run starts at its seed.
create sequence dsqlsim.draws;
grant usage on dsqlsim.draws to public;

alter function pg_catalog.gen_random_uuid() rename to dsqlsim_real_uuid;
alter function pg_catalog.random() rename to dsqlsim_real_random;
alter function pg_catalog.clock_timestamp() rename to dsqlsim_real_clock;
alter function pg_catalog.statement_timestamp() rename to dsqlsim_real_statement_timestamp;

create function pg_catalog.gen_random_uuid() returns uuid language sql
  return overlay(overlay(md5(nextval('dsqlsim.draws')::text) placing '4' from 13) placing '8' from 17)::uuid;
create function pg_catalog.random() returns float8 language sql
  return ('x' || left(md5(nextval('dsqlsim.draws')::text), 13))::bit(52)::bigint / 4503599627370496::float8;
create function pg_catalog.clock_timestamp() returns timestamptz language sql return now();
create function pg_catalog.statement_timestamp() returns timestamptz language sql stable return now();

-- The application's tables and sequences, each with the statement that restores its initial contents, if any.
create table dsqlsim.initial (relation regclass, is_table boolean, restore text);

create function dsqlsim.save() returns void language plpgsql as $$
declare
  item record;
  columns text;
  restore text;
begin
  for item in
    select oid::regclass as name, oid, relkind from pg_class
    where oid >= 16384 and relkind in ('r', 'S') and relnamespace not in ('dsqlsim'::regnamespace, 'information_schema'::regnamespace)
      or oid = 'information_schema.dsqlsim_job'::regclass
    order by oid
  loop
    if item.relkind = 'S' then
      execute format($f$select format('select setval(%s, %%s, %%L)', last_value, is_called) from %s$f$, item.oid, item.name)
        into restore;
    elsif pg_relation_size(item.oid) = 0 then
      restore = null;
    else
      select string_agg(quote_ident(attname), ', ' order by attnum) into columns from pg_attribute
        where attrelid = item.oid and attnum > 0 and not attisdropped and attgenerated = '';
      execute format('create table dsqlsim.initial_%s as select %s from %s', item.oid, columns, item.name);
      restore = format('insert into %s (%s) overriding system value select * from dsqlsim.initial_%s', item.name, columns, item.oid);
    end if;
    insert into dsqlsim.initial values (item.name, item.relkind = 'r', restore);
  end loop;
end $$;

-- TRUNCATE gives every run the same physical layout, and so the same order of rows without ORDER BY.
create function dsqlsim.restore(first_draw bigint) returns void language plpgsql as $$
declare
  statement text = (
    select 'truncate ' || string_agg(relation::text, ', ') || ' cascade' from dsqlsim.initial
    where is_table and pg_relation_size(relation) > 0);
begin
  if statement is not null then
    execute statement;
  end if;
  for statement in select restore from dsqlsim.initial where restore is not null loop
    execute statement;
  end loop;
  perform setval('dsqlsim.draws', first_draw);
end $$;
