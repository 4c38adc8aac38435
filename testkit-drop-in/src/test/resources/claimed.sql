create table jobs (item text primary key, is_claimed boolean not null default false);
create table mails (item text);
