"""What the tests of drawn sequences of acts share."""

from django.db import connection, transaction
from hypothesis import HealthCheck, settings

from covenant_rules_server.state.snapshots import CHECKPOINT


def sequence_settings(pytestconfig, times=1):
    """Return the settings that the command line asks for, with *times* as many sequences."""
    return settings(
        max_examples=times * pytestconfig.getoption("sequences"),
        stateful_step_count=1 + pytestconfig.getoption("acts"),  # `begin` counts as a step
        derandomize=pytestconfig.getoption("hypothesis_seed") is None,
        deadline=None,
        database=None,
        suppress_health_check=list(HealthCheck),
    )


def undo_acts(savepoint):
    """Undo the acts, but give none of their ids again: the caches go by ids, and stay warm for the next sequence."""
    connection.needs_rollback = False
    with connection.cursor() as cursor:
        [highest] = cursor.execute("SELECT max(seq) FROM sqlite_sequence").fetchone()
        transaction.savepoint_rollback(savepoint)
        transaction.savepoint_commit(savepoint)
        cursor.execute("DELETE FROM sqlite_sequence")
        for table in connection.introspection.django_table_names():
            cursor.execute("INSERT INTO sqlite_sequence VALUES (%s, %s)", [table, highest + CHECKPOINT])
