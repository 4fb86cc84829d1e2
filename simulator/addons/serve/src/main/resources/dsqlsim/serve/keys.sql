-- Generates the SQL that names a row's entries in unique indexes. Two transactions conflict if they use the same name.

create or replace function dsqlsim.base_type(type oid) returns oid language plpgsql stable as $$
begin
  return (select case typtype when 'd' then dsqlsim.base_type(typbasetype) else oid end from pg_type where oid = type);
end $$;

-- Returns SQL that gives equal values the same text, such as 3.0 and 3.00. It returns null if that is impossible for the type.
create or replace function dsqlsim.canonical(expression text, type oid) returns text language plpgsql stable as $$
declare
  t pg_type = (select p from pg_type p where oid = dsqlsim.base_type(type));
  parts text[];
begin
  if t.typtype = 'm' or t.typsubscript = 'array_subscript_handler'::regproc then
    parts = array[case t.typtype when 'm' then 'true' else format('array_dims(%s)', expression) end,
      'array(select row(' || dsqlsim.canonical('u.e', coalesce((select rngtypid from pg_range where rngmultitypid = t.oid), t.typelem))
        || format(')::text from (select unnest(%s) as e) u)', expression)];
  elsif t.typtype = 'r' then
    select array[format('isempty(%s), lower_inc(%1$s), upper_inc(%1$s)', expression),
        dsqlsim.canonical(format('lower(%s)', expression), rngsubtype), dsqlsim.canonical(format('upper(%s)', expression), rngsubtype)]
      into parts from pg_range where rngtypid = t.oid;
  elsif t.typtype = 'c' then
    parts = array(select dsqlsim.canonical(format('(%s).%s', expression, dsqlsim.quoted(attname)), atttypid) from pg_attribute
      where attrelid = t.typrelid and attnum > 0 and not attisdropped order by attnum);
  else
    return format(
      case
        when t.oid = 'numeric'::regtype then 'trim_scale(%s)'
        when t.oid in ('float4'::regtype, 'float8'::regtype) then '(%s + 0)'
        when t.oid = 'interval'::regtype then 'justify_interval(%s)'
        when t.oid = 'bpchar'::regtype then '(%s)::text'
        when t.oid = 'jsonb'::regtype then
          $f$regexp_replace((%s)::text, '("(?:[^"\\]|\\.)*")|(\.\d*[1-9])0+(?!\d)|\.0+(?!\d)', '\1\2', 'g')$f$
        when t.typname = 'citext' and t.typtype = 'b' then 'lower((%s)::text)'
        when t.oid < 16384 or t.typtype = 'e' or t.typname in ('ltree', 'hstore') then '%s'
      end, expression);
  end if;
  return case when array_position(parts, null) is null
    then format('case when num_nonnulls(%s) = 1 then row(%s)::text end', expression, array_to_string(parts, ', ')) end;
end $$;

-- Unlike quote_ident, this also quotes the keywords of PL/pgSQL.
create or replace function dsqlsim.quoted(identifier name) returns text language sql immutable
  return '"' || replace(identifier, '"', '""') || '"';

-- Returns SQL for the unique keys of a record, with the primary key first. A key reads table:index(values).
-- A tilde marks partial and expression indexes, whose columns are no key columns for conflicts.
create or replace function dsqlsim.keys_sql(tab oid, rec text, only_plain boolean) returns text language plpgsql stable as $$
begin
  return (
    select format(case when bool_and(indisprimary) then 'array[%s]' else 'array_remove(array[%s]::text[], null)' end, string_agg(
      format(case when plain then '%s' else '(select %s from (select %s.*) r)' end,
        case when indisprimary then format('%L || row(%s)::text', tab || ':' || indexrelid, list)
        else format('case when %s and %s then %L || row(%s)::text end',
          coalesce(pg_get_expr(indpred, indrelid), 'true'),
          case when indnullsnotdistinct then 'true' else format('row(%s) is not null', list) end,
          tab || case when plain then ':' else ':~' end || indexrelid, list) end,
        rec),
      ', ' order by indisprimary desc, indexrelid))
    from pg_index,
      lateral (select indpred is null and indexprs is null as plain) p,
      lateral (
        select string_agg(coalesce(dsqlsim.canonical(value, type), value), ', ' order by k.attnum) as list
        from pg_attribute k,
          lateral (select
            case when plain then rec || '.' || (select dsqlsim.quoted(attname) from pg_attribute where attrelid = tab and attnum = indkey[k.attnum - 1])
              else '(' || pg_get_indexdef(indexrelid, k.attnum, false) || ')' end as operand,
            (select opcintype = 'bpchar'::regtype from pg_opclass where oid = indclass[k.attnum - 1]) as padded) o,
          lateral (select operand || case when padded then '::bpchar' else '' end as value,
            case when padded then 'bpchar'::regtype::oid else k.atttypid end as type) v
        where k.attrelid = indexrelid and k.attnum <= indnkeyatts) c
    where indrelid = tab and indisunique and indisready and (plain or not only_plain));
end $$;

-- Returns SQL for the keys of other rows that the record "new" starts to reference, or null if the table has no foreign key.
-- A partitioned parent gives a key in each of its partitions.
create or replace function dsqlsim.references_sql(tab oid) returns text language plpgsql stable as $$
begin
  return (
    select 'array_remove(array[' || string_agg(distinct
      format('case when row(%s) is not null and row(%1$s) is distinct from row(%s) then %L || row(%s)::text end',
        news, olds, leaf.indrelid || ':' || leaf.indexrelid, parents), ', ') || ']::text[], null)::text'
    from pg_constraint k join pg_index i on i.indexrelid = conindid
      join pg_index leaf on leaf.indexrelid = any (array(select relid::oid from pg_partition_tree(conindid)) || conindid),
      lateral (
        select string_agg('new.' || dsqlsim.quoted(child.attname), ', ' order by n) as news,
          string_agg('old.' || dsqlsim.quoted(child.attname), ', ' order by n) as olds,
          string_agg(coalesce(dsqlsim.canonical(value, parent.atttypid), value), ', ' order by n) as parents
        from generate_series(0, i.indnkeyatts - 1) n
          join pg_attribute parent on parent.attrelid = confrelid and parent.attnum = i.indkey[n]
          join pg_attribute child on child.attrelid = tab and child.attnum = conkey[array_position(confkey, i.indkey[n])],
          format('new.%s::%s', dsqlsim.quoted(child.attname), format_type(dsqlsim.base_type(parent.atttypid), -1)) value) c
    where contype = 'f' and conrelid = tab);
end $$;

-- Lists the columns of a primary key whose values dsqlsim can read from a statement's text. Any other key gives no rows.
create or replace function dsqlsim.key_columns(tab oid) returns table (n bigint, name name, place bigint, type text, random boolean)
language plpgsql stable as $$
#variable_conflict use_column
begin
  return query with key as (
    select n, attname,
      (select count(*) from pg_attribute b where b.attrelid = tab and b.attnum between 1 and a.attnum - 1 and not b.attisdropped) as place,
      case when not indimmediate or attgenerated <> '' or attcollation not in (0, 100, 950, 951)
          or quote_ident(attname) <> attname and attname ~ '^[a-z_]+$' then null -- A keyword may not mean the column.
        when atttypid = any ('{int2, int4, int8}'::regtype[]) then 'bigint'
        when atttypid = any ('{text, varchar}'::regtype[]) then 'text'
        when atttypid = 'uuid'::regtype then 'uuid' end as type,
      exists (select from pg_attrdef where adrelid = tab and adnum = attnum and pg_get_expr(adbin, adrelid) = 'gen_random_uuid()') as random
    from pg_index, unnest(indkey) with ordinality k (number, n), pg_attribute a
    where indrelid = tab and indisprimary and n <= indnkeyatts and attrelid = tab and attnum = number)
  select * from key where not exists (select from key where type is null) order by n;
end $$;

-- Describes a table as the class TableShape reads it. Anything but an ordinary table gives no facts.
create or replace function dsqlsim.shape(relation oid) returns text[] language plpgsql stable
set search_path = pg_catalog, pg_temp set plan_cache_mode = force_generic_plan set enable_seqscan = off as $$
declare
  key text[];
begin
  if not exists (select from pg_class
      where oid = relation and relkind = 'r' and not (relhassubclass or relispartition or relhasrules or relrowsecurity)) then
    return '{}';
  end if;
  key = array(select unnest(array[name::text, place::text, type, random::text]) from dsqlsim.key_columns(relation));
  return array[
    exists (select from pg_trigger where tgrelid = relation and tgconstrrelid <> 0)::text,
    exists (select from pg_index where indrelid = relation and (indisunique or indisexclusion)
      and not (indisprimary and cardinality(key) > 0))::text,
    relation || ':' || coalesce((select indexrelid from pg_index where indrelid = relation and indisprimary), 0),
    exists (select from pg_attribute where attrelid = relation and attacl is not null)::text,
    array(select attname from pg_attribute where attrelid = relation and attnum > 0 and (
      exists (select from pg_index where indrelid = relation and (indisunique or indisexclusion)
        and (attnum = any (indkey) or indexprs is not null or indpred is not null))
      or exists (select from pg_constraint where conrelid = relation and contype = 'f' and attnum = any (conkey))
      or exists (select from pg_attribute g where g.attrelid = relation and g.attgenerated <> '')))::text] || key;
end $$;
