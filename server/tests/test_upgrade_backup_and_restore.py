"""What the page for operators says, done to real processes: upgrade, back up, restore, stop, and run behind nginx."""

import gzip
import lzma
import os
import re
import shlex
import shutil
import sqlite3
import ssl
import subprocess
import sys
from contextlib import closing, suppress
from http.client import HTTPConnection
from importlib.metadata import version
from time import sleep
from urllib.request import HTTPSHandler

import covenant_rules as cr
import pytest
from django.core.management import call_command

from .conftest import ROOT, SMALL, execute
from .pages import PASSWORD
from .processes import COMMAND, Remote, free_port, program

RELEASED = ROOT / "tests/released/dc4eef3/server"
STORED_DATABASES = sorted(
    path for name in ("year.sqlite3*", "backup.xz") for path in ROOT.glob(f"tests/released/*/server/**/{name}")
)
UNPACK = {".sqlite3": bytes, ".gz": gzip.decompress, ".xz": lzma.decompress}
DEPLOY = ROOT / "server/deploy"
UNCHANGED = {
    "member": "id, name, key",
    "sheet": "id, covenant, registrations, awards, person, at",
    "figure": "id, unit, stage, measure, value, note, by_id, person, at",
    "opinion": "id, figure_id, agrees, reason, by_id, person, at",
    "evidence": "id, unit, measure, name, data, by_id, person, at",
    "signature": "id, unit, figure, sheet_id, by_id, person, at",
    "votes": "id, by_id, person, at",
    "publication": "id, record, page, minutes, by_id, person, at",
}


def test_the_migrations_match_the_models(database):
    call_command("makemigrations", "--check", "--dry-run")


@pytest.mark.slow
def test_the_command_names_both_versions(any_database, installation):
    assert re.fullmatch(
        rf"covenant-rules-server \S+, covenant-rules {version('covenant-rules')}\n",
        installation().run("--version").stdout,
    )


@pytest.mark.slow
def test_no_backup_is_made_of_a_file_that_postgresql_replaced(installation):
    server = installation()
    server.run("upgrade").check_returncode()
    if not server.postgresql:
        (server.data / "postgresql.txt").write_text("thi_dua")
    server.environment["COVENANT_RULES_DATABASE"] = ""
    refusal = server.run("--data", server.data, "backup")
    assert (refusal.returncode, f"add --postgresql {server.postgresql or 'thi_dua'}" in refusal.stderr) == (1, True)


def upgrade_whole(server, packed, migration):
    """Give an installation the data that a release stored, in the tables of its *migration*, and find them unchanged by an upgrade."""
    server.data.mkdir()
    (server.data / "secret.key").write_text("x" * 60)
    file = server.data / "year.sqlite3"
    file.write_bytes(gzip.decompress((ROOT / "tests/released" / packed).read_bytes()))
    with closing(sqlite3.connect(file)) as stored:
        stored.execute("UPDATE covenant_rules_server_member SET key = 'old-link-' || id WHERE password = ''")
        stored.commit()
        names = [
            name
            for (name,) in stored.execute(
                "SELECT name FROM sqlite_master WHERE type = 'table' AND name LIKE 'covenant_rules_server_%'"
            )
        ]
        columns = {
            name.rpartition("_")[2]: ", ".join(f'"{row[1]}"' for row in stored.execute(f"PRAGMA table_info({name})"))
            for name in names
        }
        if server.postgresql:
            copy_to_postgresql(server, stored, columns, migration)
    if server.postgresql:
        file.unlink()

    def rows():
        return {table: server.rows(table, listed) for table, listed in columns.items()}

    before = rows()
    assert all(before.values())
    server.run("upgrade").check_returncode()
    assert rows() == before
    assert not any(waits for (waits,) in server.rows("year", "own_form_first"))  # it shows what it showed


@pytest.mark.slow
def test_the_data_of_version_0_3_open_whole(installation):
    server = installation()
    upgrade_whole(server, "8a8e2ef/server/year.sqlite3.gz", "0005")
    (link,) = (key for name, key in server.start().rows("member", "name, key") if name == "@head")
    head = Remote(server.url)
    assert "Việc tiếp theo" in head.submit(f"/join/{link}", {"person": "Người thử"}).text
    (record, *_) = (bytes(record) for (record,) in server.rows("publication", "record"))
    assert head.get("/results/1/record").content == record


@pytest.mark.slow
def test_the_data_of_version_0_2_migrate_whole_and_a_restore_is_announced(installation):
    server = installation()
    upgrade_whole(server, "1f958e1/server/data/year.sqlite3.gz", "0004")
    server.start()
    (link,) = (key for name, key in server.rows("member", "name, key") if name == "@head")
    head = Remote(server.url)
    assert "Đã phê duyệt: 3" in head.submit(f"/join/{link}", {"person": "Người thử"}).text
    head.submit("/rounds/1/units/xa-a", {"reason": "xem lại"}, having="reason")
    (backup,) = server.data.glob("backups/*-before-upgrade.sqlite3")
    server.run("restore", backup).check_returncode()
    assert "được khôi phục từ bản sao lưu" in head.submit(f"/join/{link}", {"person": "Người thử"}).text
    assert [year for kind, year in server.rows("event", "kind, year_id") if kind == "restore" and year] == [1]


@pytest.mark.slow
@pytest.mark.parametrize("stored", STORED_DATABASES, ids=lambda path: str(path.relative_to(ROOT)))
def test_every_stored_database_restores_whole_and_its_accounts_keep_their_revocations(installation, tmp_path, stored):
    file = tmp_path / "stored.sqlite3"
    file.write_bytes(UNPACK[stored.suffix](stored.read_bytes()))
    columns = {"member": "id, name, password", "figure": "id, unit, measure, value", "publication": "id, record"}
    with closing(sqlite3.connect(file)) as database:
        before = {
            table: database.execute(f"SELECT {listed} FROM covenant_rules_server_{table} ORDER BY id").fetchall()
            for table, listed in columns.items()
        }
        # Before migration 0008, stored revocations stand under the names.
        has_identities = "identity" in {
            row[1] for row in database.execute("PRAGMA table_info(covenant_rules_server_member)")
        }
        known_as = "identity" if has_identities else "name"
        identities = database.execute(f"SELECT {known_as} FROM covenant_rules_server_member ORDER BY id").fetchall()
    server = installation()
    server.run("restore", file).check_returncode()

    assert {table: server.rows(table, listed) for table, listed in columns.items()} == before
    assert server.rows("member", "identity") == identities


def copy_to_postgresql(server, stored, tables, migration):
    subprocess.run(
        [sys.executable, "-m", "django", "migrate", "covenant_rules_server", migration],
        env=server.environment,
        check=True,
    )
    with server.connect() as database:
        for table in (f"covenant_rules_server_{name}" for name in tables):
            rows = stored.execute(f"SELECT * FROM {table}")
            names = ", ".join(f'"{column[0]}"' for column in rows.description)
            with database.cursor().copy(f"COPY {table} ({names}) FROM STDIN") as copy:
                for row in rows:
                    copy.write_row(row)
            database.execute(f"SELECT setval('{table}_id_seq', max(id)) FROM {table}")
        database.commit()


def lay_out_release(server):
    """Give an installation the data that release dc4eef3e stored, in the tables of its migration."""
    server.data.mkdir()
    (server.data / "secret.key").write_text("x" * 60)
    file = shutil.copyfile(RELEASED / "data/year.sqlite3", server.data / "year.sqlite3")
    with closing(sqlite3.connect(file)) as stored:
        stored.execute("PRAGMA journal_mode = WAL")
        stored.execute("UPDATE covenant_rules_server_member SET key = 'old-link-' || id")
        stored.commit()
        if not server.postgresql:
            return
        copy_to_postgresql(server, stored, UNCHANGED, "0001")
    file.unlink()


@pytest.mark.slow
def test_the_data_of_version_0_1_migrate_whole(installation):
    server = installation()
    lay_out_release(server)

    def stored():
        return {table: server.rows(table, columns) for table, columns in UNCHANGED.items()}

    before = stored()
    assert all(before.values())
    server.start(RELEASED / "folder")
    assert stored() == before
    assert server.links == {name: f"{server.url}/join/{key}" for _, name, key in before["member"]}
    public = Remote(server.url)
    published = tuple(public.get(f"results/1/{part}").content for part in ("record", "page", "minutes"))
    assert published == before["publication"][0][1:4]
    assert "Xã B 91,50 Xuất sắc Cờ thi đua" in public.get("results/1").text
    server.enter("xa-c").fill("xa-c", {"models": "2"}, "bổ sung")
    head = server.enter("@head")
    head.approve("xa-c")
    head.publish()
    assert cr.verify(public.get("results/2/record").content, previous=published[0]).standings["xa-c"].total == 70

    (backup,) = server.data.glob("backups/*-before-upgrade.sqlite3")
    server.run("restore", backup).check_returncode()
    assert stored() == before
    assert server.enter("@head").verified()["xa-c"].total == 68


@pytest.mark.slow
def test_backup_and_restore_by_button_and_a_clean_stop(installation):
    server = installation().start(SMALL)
    admin = Remote(server.url)
    admin.sign_up(server.first_run_link(), "quan-tri")
    (link,) = admin.submit("admin/backups").main.xpath(".//tbody//a/@href")
    assert admin.get(f"admin/backups{link}").content.startswith(b"SQLite format 3")
    assert admin.get("admin/backups?name=../secret.key").status == 404
    assert "Tổng 80" in server.enter("xa-a").fill("xa-a", {"rate": "60"}).text
    assert "Đã khôi phục" in admin.submit("admin/backups", {"name": link.removeprefix("?name=")}, having="restore").text
    assert "Tổng 65" in server.enter("xa-a").fill("xa-a", {"trees": "5"}).text
    admin.sign_in("quan-tri")
    assert "before-restore" in admin.get("admin/backups").text
    assert link.removeprefix("?name=") in admin.get("admin/history?kind=restore").text
    server.process.terminate()
    assert server.process.wait() == 0
    assert {path.name for path in server.data.iterdir()} <= {
        "backups",
        "links.txt",
        "secret.key",
        "postgresql.txt" if server.postgresql else "year.sqlite3",
    }


@pytest.mark.slow
def test_a_damaged_database_is_refused_and_restored(any_database, installation, tmp_path):
    server = installation()
    lay_out_release(server)
    backup = server.run("backup", tmp_path).stdout.strip()
    file = server.data / "year.sqlite3"
    content = file.read_bytes()
    file.write_bytes(content[:20_000] + b"x" * 30_000 + content[50_000:])
    for arguments, advice in ((server.address, "Restore a backup"), (["restore", file], "choose another")):
        refusal = server.run(*arguments)
        assert (refusal.returncode, advice in refusal.stderr, "Traceback" in refusal.stderr) == (1, True, False)
    assert ".damaged" in server.run("restore", backup).stdout
    assert len(server.rows("publication", "id")) == 1

    ask = "from covenant_rules_server.wsgi import application; from wsgiref.util import setup_testing_defaults as fill; request = {'PATH_INFO': '/health'}; fill(request); application(request, print)"
    assert subprocess.check_output([sys.executable, "-c", ask], env=server.environment).startswith(b"200 OK")


@pytest.mark.slow
def test_a_start_without_options_keeps_links_data_and_port_to_this_user_and_machine(any_database, installation):
    server = installation()
    server.data.mkdir(mode=0o755)
    server.address = ["--port", str(server.port)]
    server.start(SMALL)

    assert "/join/" not in server.printed + server.log.read_text("utf-8")
    assert "Xã A" in server.enter("@head").get().text
    assert all(link.startswith("http://127.0.0.1:") for link in server.links.values())  # where it listens
    assert "--host 0.0.0.0" in server.log.read_text("utf-8")
    assert Remote(server.url).post("api/v1/score").status == 422  # it is read, though nobody has signed in
    if os.name == "posix":
        assert [(server.data / name).stat().st_mode & 0o777 for name in ("year.sqlite3", "links.txt")] == [0o600] * 2
        (server.data / "year.sqlite3").chmod(0o644)  # as an earlier release left it
        server.run("upgrade").check_returncode()
        assert (server.data / "year.sqlite3").stat().st_mode & 0o777 == 0o600


@pytest.mark.slow
def test_a_restore_brings_back_no_access_that_was_ended(installation, tmp_path):
    server = installation().start(SMALL)
    admin, head = Remote(server.url), server.enter("@head")
    admin.sign_up(server.first_run_link(), "quan-tri")
    links = [head.submit("members", {"role": "appraiser"}, having="role").secrets().popitem()[1] for _ in range(5)]
    people = {name: Remote(server.url) for name in ("khoa", "go", "doi", "con")}
    for (name, person), link in zip(people.items(), links, strict=False):
        person.sign_up(link, name)
    tokens = [head.submit("members", {"program": name}, having="program").secrets()[name] for name in ("cu", "moi")]
    server.run("backup", tmp_path / "backup").check_returncode()

    ids = dict(server.rows("member", "name, id"))
    roles = dict(server.rows("membership", "member_id, id"))
    token = head.get("members").form("role")[1]["csrfmiddlewaretoken"]
    Remote(server.url).sign_up(links[-1], "muon")
    admin.submit("admin/people", {"close": ids["khoa"]}, having="close")
    for button in ({"membership": roles[ids["go"]]}, {"token": 1}, {"name": "xa-a"}):
        head.post("members", {"csrfmiddlewaretoken": token, **button})
    new = dict.fromkeys(("new_password1", "new_password2"), "câu mới dài hơn")
    people["doi"].submit("/password", {"old_password": PASSWORD, **new})

    def opens_the_year(name, password=PASSWORD):
        person = Remote(server.url)
        person.sign_in(name, password)
        return person.get("/rounds/1/").text.startswith("Tổng kết")

    def reads_results(key):
        program = Remote(server.url)
        program.opener.addheaders = [("Authorization", f"Bearer {key}")]
        return program.get("api/v1/results").status == 200

    for _ in range(2):  # the second restore replaces data in which the first had closed them
        server.run("restore", tmp_path / "backup").check_returncode()
        assert [name for name in people if opens_the_year(name)] == ["con"]
        assert opens_the_year("doi", "câu mới dài hơn")
        assert list(map(reads_results, tokens)) == [False, True]
        offered = (links[-1], server.links["xa-a"], server.links["xa-b"])
        assert [Remote(server.url).get(link).status for link in offered] == [404, 404, 200]


@pytest.mark.external
def test_the_documented_service_behind_nginx(any_database, installation, tmp_path):
    nginx = program("COVENANT_RULES_NGINX", "nginx", "/usr/sbin/nginx")
    port = free_port()
    public = f"https://127.0.0.1:{port}/thi-dua"
    server = installation()
    service = (DEPLOY / "covenant-rules-server.service").read_text("utf-8")
    service = service.replace("https://example.org/thi-dua", public).replace("/var/lib/thi-dua", str(server.data))
    server.environment |= dict(re.findall(r"Environment=(\w+)=(.*)", service))
    server.start(*shlex.split(re.search("ExecStart=(.*)", service)[1])[1:])
    site = (DEPLOY / "nginx.conf").read_text("utf-8").replace("/etc/ssl/thi-dua", str(tmp_path))
    site = site.replace("listen 443", f"listen 127.0.0.1:{port}").replace(":8000", f":{server.port}")
    folders = "".join(f"{kind}_temp_path {kind};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    whole = f"daemon off; master_process off; pid pid; events {{}} http {{ access_log access.log; {folders}\n{site} }}"
    (tmp_path / "nginx.conf").write_text(whole, "utf-8")
    certify = "openssl req -x509 -newkey ed25519 -nodes -keyout key.pem -out certificate.pem -subj /CN=test -addext subjectAltName=IP:127.0.0.1"
    subprocess.run(certify.split(), cwd=tmp_path, check=True, capture_output=True)
    trust = ssl.create_default_context(cafile=tmp_path / "certificate.pem")
    person = Remote(public, HTTPSHandler(context=trust))
    link = server.first_run_link()
    with subprocess.Popen([nginx, "-p", tmp_path, "-c", "nginx.conf", "-e", "stderr"]) as proxy:
        try:
            while proxy.poll() is None:
                with suppress(OSError):
                    assert person.get("health").status == 200
                    break
                sleep(0.05)
            assert person.get().url == f"{public}/welcome?next=/thi-dua/"
            page = person.sign_up(link, "quan-tri")
            assert page.url == f"{public}/years"
            for path in page.main.xpath("//a[not(@class)]/@href | //script/@src | //link[@rel='stylesheet']/@href"):
                assert (path.startswith("/thi-dua/"), person.get(path).status) == (True, 200)
            (invitation,) = person.submit("admin/people", having="role").secrets().values()
            assert invitation.startswith(f"{public}/invitations/")
            guest = Remote(public, HTTPSHandler(context=trust))
            assert guest.post("api/v1/score").status == 401
            assert "Theo dõi mọi khối" in guest.sign_up(invitation, "ban").text
            assert b'"/thi-dua/api/v1/score"' in person.get("api/v1/openapi.json").content
        finally:
            proxy.terminate()
    assert {(cookie.secure, cookie.path) for cookie in person.cookies.cookiejar} == {(True, "/thi-dua/")}
    logs = server.log.read_text("utf-8") + (tmp_path / "access.log").read_text("utf-8") + server.printed
    assert "POST /thi-dua/invitations/*** 302" in logs
    assert link.rpartition("/")[2] not in logs


@pytest.mark.slow
def test_an_oversize_form_gets_our_own_notice(any_database, installation):
    server = installation().start()
    with closing(HTTPConnection("127.0.0.1", server.port)) as connection:
        connection.request(
            "POST",
            "/welcome",
            headers={"Content-Type": "multipart/form-data; boundary=x", "Content-Length": str(70 * 2**20)},
        )
        response = connection.getresponse()
        assert (response.status, "chỉ gửi được 60 MB" in response.read().decode()) == (413, True)


@pytest.mark.slow
def test_a_database_that_is_not_in_utf8_is_refused(installation, pytestconfig):
    server = installation()
    if not server.postgresql:
        pytest.skip("only PostgreSQL has other encodings")
    owner = pytestconfig.getoption("postgresql")
    execute(owner, f"DROP DATABASE {server.postgresql}")
    execute(owner, f"CREATE DATABASE {server.postgresql} TEMPLATE template0 LOCALE 'C' ENCODING 'SQL_ASCII'")
    refusal = server.run("upgrade")

    assert (refusal.returncode, "createdb -E UTF8 -T template0" in refusal.stderr) == (1, True)


@pytest.mark.slow
def test_a_restore_that_waits_for_a_save_holds_no_table_that_the_save_needs(installation, tmp_path):
    server = installation()
    if not server.postgresql:
        pytest.skip("SQLite has one lock")
    server.run("upgrade").check_returncode()
    server.run("backup", tmp_path / "backup.sqlite3").check_returncode()
    locks = """
        SELECT granted FROM pg_locks JOIN pg_database ON pg_database.oid = database
        WHERE mode = 'ExclusiveLock' AND locktype = 'relation' AND datname = current_database()
    """
    with server.connect() as save:
        save.execute("SELECT 1 FROM covenant_rules_server_year FOR UPDATE")
        with subprocess.Popen([*COMMAND, "restore", tmp_path / "backup.sqlite3"], env=server.environment) as restore:
            held = []
            while (False,) not in held and restore.poll() is None:
                sleep(0.1)
                held = save.execute(locks).fetchall()
            save.rollback()

    assert (held, restore.returncode) == ([(False,)], 0)
