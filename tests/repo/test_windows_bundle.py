"""The Windows bundle and its installer, on a made-up wheel. test_windows_bundle_under_wine.py runs the real one."""

import subprocess
import zipfile

import pytest
from release.bundle import write_bundle
from release.windows import start

FOR_THE_NETWORK = "Chay-may-chu-cho-ca-mang.bat"


def write_wheel(folder, *, version="1", licence_name="", licence_text=""):
    path = folder / f"sample-{version}-py3-none-any.whl"
    files = {
        "METADATA": f"Metadata-Version: 2.1\nName: sample\nVersion: {version}\nLicense: {licence_name}\n",
        "WHEEL": "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
        "entry_points.txt": "[console_scripts]\nsample = sample:main\n",
        "licenses/LICENSE": licence_text,
        "RECORD": "",
    }
    with zipfile.ZipFile(path, "w") as wheel:
        wheel.writestr("sample.py", f"def main():\n    print('version {version}')\n")
        for name, text in files.items():
            wheel.writestr(f"sample-{version}.dist-info/{name}", text)
    return path


def unzipped_bundle(folder, **wheel_options):
    wheel = write_wheel(folder, **wheel_options)
    write_bundle(folder / "bundle.zip", [wheel], [f"./wheels/{wheel.name}"])
    with zipfile.ZipFile(folder / "bundle.zip") as archive:
        archive.extractall(folder / "Bộ cài")
    return folder / "Bộ cài"


def install_and_run(bundle):
    return subprocess.check_output([start.install(bundle) / "sample"], text=True).strip()


@pytest.mark.parametrize("source", ["licence_name", "licence_text"])
def test_the_bundle_gives_the_licence_of_each_package(source, tmp_path):
    bundle = unzipped_bundle(tmp_path, **{source: "Free to all"})
    assert "===== sample 1 =====\n\nFree to all" in (bundle / "LICENSES.txt").read_text(encoding="utf-8")


def test_a_package_without_a_licence_is_not_passed_on(tmp_path):
    with pytest.raises(ValueError, match=r"sample-1.* names no licence"):
        unzipped_bundle(tmp_path)


@pytest.mark.parametrize("name", ["Chay-may-chu.bat", FOR_THE_NETWORK, "Dong-lenh.bat"])
def test_a_batch_file_reads_alike_in_every_code_page(name, tmp_path):
    script = (unzipped_bundle(tmp_path, licence_name="MIT") / name).read_bytes()
    assert script.isascii()
    assert script.count(b"\n") == script.count(b"\r\n") > 0


@pytest.mark.slow
def test_it_installs_again_only_after_an_upgrade_or_a_move(tmp_path, capsys):
    bundle = unzipped_bundle(tmp_path, licence_name="MIT")
    assert install_and_run(bundle) == "version 1"
    assert install_and_run(bundle) == "version 1"
    assert capsys.readouterr().err.count("Installing") == 1

    unzipped_bundle(tmp_path, licence_name="MIT", version="2")
    assert install_and_run(bundle) == "version 2"
    assert install_and_run(bundle.rename(tmp_path / "Chỗ khác")) == "version 2"


def test_only_the_launcher_that_says_so_serves_the_network(monkeypatch, tmp_path):
    started = []
    monkeypatch.setattr(start, "install", lambda _: tmp_path)
    monkeypatch.setattr(start.os, "environ", {"PATH": ""})
    monkeypatch.setattr(start.signal, "signal", lambda *_: None)
    monkeypatch.setattr(start.subprocess, "call", lambda command, **_: started.append(command[1:]))

    start.main([])

    assert started == [["-m", "covenant_rules_server"]]
    launchers = unzipped_bundle(tmp_path, licence_name="MIT").glob("*.bat")
    assert [file.name for file in launchers if b"--host 0.0.0.0" in file.read_bytes()] == [FOR_THE_NETWORK]
