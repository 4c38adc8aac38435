create table thumbnails (id uuid primary key, photo varchar(100) not null);
