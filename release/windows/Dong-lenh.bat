@echo off
rem Opens a prompt that knows the commands covenant-rules and covenant-rules-server.
if exist "%~dp0start.py" goto unzipped
echo Hay giai nen truoc: bam chuot phai vao tep zip, chon Extract All.
echo Unzip first: right-click the zip file and choose Extract All.
pause
exit /b 1

:unzipped
"%~dp0Chay-may-chu.bat" --prompt %*
