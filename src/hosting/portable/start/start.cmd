@echo off
rem Starts Drydock from this folder on Windows. No parentheses here: the folder's path may hold some.
setlocal DisableDelayedExpansion
title Drydock
set "DRYDOCK_NODE=%~dp0portable\runtimes\windows-x64\node.exe"
if exist "%DRYDOCK_NODE%" goto run
set "DRYDOCK_NODE=node"
node --version >nul 2>nul
if not errorlevel 1 goto run
echo This folder has no Node.js for Windows.
echo Install Node.js 20 or later, or have the folder written again with this system. See portable\README.txt.
goto failed

:run
"%DRYDOCK_NODE%" "%~dp0portable\server.mjs" @COMMAND@ %*
if not errorlevel 1 exit /b 0

:failed
pause
exit /b 1
