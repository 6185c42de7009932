@echo off
rem Finds a Python that the bundle has wheels for, and hands over to start.py.
rem No accents here: cmd.exe reads this file in the code page of the computer.
setlocal
if not exist "%~dp0start.py" goto not_unzipped

set "BUNDLE_PYTHON="
for %%P in ("py -3.15" "python") do call :probe %%P
if not defined BUNDLE_PYTHON goto no_python

%BUNDLE_PYTHON% -X utf8 "%~dp0start.py" %*
if errorlevel 1 goto failed
exit /b 0

:probe
if defined BUNDLE_PYTHON exit /b 0
%~1 "%~dp0start.py" --probe <nul >nul 2>nul
if "%errorlevel%"=="42" set "BUNDLE_PYTHON=%~1"
exit /b 0

:not_unzipped
echo Hay giai nen truoc: bam chuot phai vao tep zip, chon Extract All.
echo Unzip first: right-click the zip file and choose Extract All.
goto failed

:no_python
echo Can cai Python 3.15, ban 64-bit. Xem HUONG-DAN.txt.
echo Install Python 3.15, 64-bit. See README.txt.

:failed
pause
exit /b 1
