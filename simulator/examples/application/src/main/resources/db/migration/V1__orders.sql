create table orders (id text primary key);
create table outbox (id uuid primary key, order_id text not null);
