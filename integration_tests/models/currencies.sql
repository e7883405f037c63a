-- Has nothing to do with messages: built alone, it asks nothing of them. Its SQL is in a style of its own, and stays as it is.
with known as (select 'EUR' as currency)

select k.currency from known k
