"""`/health` tells monitors and browsers whether the database answers."""

from django.db import OperationalError, connection
from django.test import Client


def fail(*_query):
    raise OperationalError("the database is down")


def test_a_monitor_and_a_signed_in_browser_are_told_that_the_database_is_down(bloc):
    clients = [Client(), bloc.enter("@head").client]

    assert [client.get("/health").status_code for client in clients] == [200, 200]
    with connection.execute_wrapper(fail):
        assert [client.get("/health").status_code for client in clients] == [503, 503]
