@echo off
rem Starts the server for all computers of the office's network, without encryption.
if exist "%~dp0start.py" goto unzipped
echo Hay giai nen truoc: bam chuot phai vao tep zip, chon Extract All.
echo Unzip first: right-click the zip file and choose Extract All.
pause
exit /b 1

:unzipped
echo Moi may trong mang deu vao duoc. Mat khau va so lieu di qua mang khong duoc ma hoa.
echo Every computer of the network can connect. Passwords and figures travel unencrypted.
"%~dp0Chay-may-chu.bat" --host 0.0.0.0 %*
