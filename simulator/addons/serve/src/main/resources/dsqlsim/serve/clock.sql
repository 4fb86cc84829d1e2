-- Makes the keywords CURRENT_DATE, LOCALTIMESTAMP and so on follow the simulated transaction in stored expressions.
-- PostgreSQL evaluates them without a function that could be replaced. Each is therefore wrapped in an implicit cast that ignores
-- its argument. The catalog still prints the keyword, so migration tools see no change.

create or replace function dsqlsim.clock(date) returns date language sql stable return "current_date"();
create or replace function dsqlsim.clock(timetz) returns timetz language sql stable return "current_time"();
create or replace function dsqlsim.clock(timetz, int) returns timetz language sql stable return "current_time"($2);
create or replace function dsqlsim.clock(timestamptz) returns timestamptz language sql stable return now();
create or replace function dsqlsim.clock(timestamptz, int) returns timestamptz language sql stable return "current_timestamp"($2);
create or replace function dsqlsim.clock(time) returns time language sql stable return "localtime"();
create or replace function dsqlsim.clock(time, int) returns time language sql stable return "localtime"($2);
create or replace function dsqlsim.clock(timestamp) returns timestamp language sql stable return "localtimestamp"();
create or replace function dsqlsim.clock(timestamp, int) returns timestamp language sql stable return "localtimestamp"($2);

create or replace function dsqlsim.as_tree(text) returns pg_node_tree language internal immutable strict as 'byteasend';

-- The location -2 marks a keyword that is already wrapped.
create or replace function dsqlsim.has_clock(tree pg_node_tree) returns boolean language sql immutable
  return tree::text like '%SQLVALUEFUNCTION%' and tree::text ~ '\{SQLVALUEFUNCTION :op [0-8] [^}]* :location (-1|\d+)\}';

create or replace function dsqlsim.with_clock(tree pg_node_tree) returns pg_node_tree language plpgsql stable strict as $$
declare
  patched text = tree;
  node text[];
begin
  for node in select distinct regexp_matches(patched, '(\{SQLVALUEFUNCTION :op [0-8] :type (\d+) :typmod (-?\d+) :location )(-1|\d+)\}', 'g') loop
    patched = replace(patched, node[1] || node[4] || '}', format(
      '{FUNCEXPR :funcid %s :funcresulttype %s :funcretset false :funcvariadic false :funcformat 2 :funccollid 0 :inputcollid 0'
        ' :args (%s-2}%s) :location -1}',
      format('dsqlsim.clock(%s%s)', node[2]::oid::regtype, case when node[3] <> '-1' then ', int' end)::regprocedure::oid, node[2], node[1],
      case when node[3] <> '-1' then ' {CONST :consttype 23 :consttypmod -1 :constcollid 0 :constlen 4 :constbyval true'
        ' :constisnull false :location -1 :constvalue 4 [ ' || node[3] || ' 0 0 0 0 0 0 0 ]}' end));
  end loop;
  return dsqlsim.as_tree(patched);
end $$;

-- Patches all of the client's expressions, or those that the current transaction has written.
create or replace function dsqlsim.patch_clock(everywhere boolean) returns void language plpgsql as $$
begin
  with defaults as (
    update pg_attrdef set adbin = dsqlsim.with_clock(adbin)
    where oid >= 16384 and (everywhere or age(xmin) <= 0) and dsqlsim.has_clock(adbin) returning adrelid),
  checks as (
    update pg_constraint set conbin = dsqlsim.with_clock(conbin)
    where oid >= 16384 and (everywhere or age(xmin) <= 0) and dsqlsim.has_clock(conbin) returning conrelid),
  triggers as (
    update pg_trigger set tgqual = dsqlsim.with_clock(tgqual)
    where oid >= 16384 and (everywhere or age(xmin) <= 0) and dsqlsim.has_clock(tgqual) returning tgrelid),
  views as (
    update pg_rewrite set ev_action = dsqlsim.with_clock(ev_action)
    where oid >= 16384 and (everywhere or age(xmin) <= 0) and dsqlsim.has_clock(ev_action) returning ev_class)
  -- Touching a relation's entry makes every backend reload its expressions.
  update pg_class set relhasrules = relhasrules where oid in (table defaults union table checks union table triggers union table views);
  update pg_type set typdefaultbin = dsqlsim.with_clock(typdefaultbin) where oid >= 16384 and dsqlsim.has_clock(typdefaultbin);
  update pg_proc set prosqlbody = dsqlsim.with_clock(prosqlbody), proargdefaults = dsqlsim.with_clock(proargdefaults)
    where oid >= 16384 and (everywhere or age(xmin) <= 0) and (dsqlsim.has_clock(prosqlbody) or dsqlsim.has_clock(proargdefaults));
end $$;

create or replace function dsqlsim.follow_clock() returns void language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
begin
  perform dsqlsim.require_statement('select dsqlsim.follow_clock(');
  perform dsqlsim.patch_clock(false);
end $$;

revoke execute on function dsqlsim.as_tree, dsqlsim.patch_clock from public;

update pg_proc set prosqlbody = dsqlsim.with_clock(prosqlbody) where proname = 'age' and prosqlbody is not null;
