name: Upload the logs
description: Keeps the output of the tests and of the build's stages as an artifact.

inputs:
  name:
    description: The artifact's name, which must be unique in the workflow run.
    required: true

runs:
  using: composite
  steps:
    # Unlike cp in the container, `docker cp` gives the files to the runner's user.
    - name: Copy the logs
      shell: bash
      run: |
        mkdir "$RUNNER_TEMP/logs"
        docker cp drydock:/drydock/tests/output/logs "$RUNNER_TEMP/logs/tests" || echo "No test has run."
        docker cp drydock:/root/.cache/drydock/logs "$RUNNER_TEMP/logs/build" || echo "Nothing was built."

    - uses: actions/upload-artifact@v7
      with:
        name: ${{ inputs.name }}-${{ github.run_attempt }}
        path: ${{ runner.temp }}/logs
        retention-days: 14
