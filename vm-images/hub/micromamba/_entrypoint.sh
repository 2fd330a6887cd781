#!/bin/bash
# Runs the container's command in the environment $ENV_NAME.
eval "$("$MAMBA_EXE" shell activate --shell bash --name "$ENV_NAME")"
exec "$@"
