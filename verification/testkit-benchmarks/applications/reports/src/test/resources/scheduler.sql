create table jobs (name varchar(100) primary key, due timestamptz not null default now());
create table runs (name varchar(100) not null);
