# Lints and solves the course for every push and pull request, and publishes the default branch to GitHub Pages.
#
# In the repository's settings, choose "GitHub Actions" as the source of Pages. Then fill in `env` below.
name: Course

on:
  push:
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

# One run of a branch at a time, so that an older commit is never published over a newer one.
concurrency:
  group: course-${{ github.ref }}

# Not the repository's variables, which a pull request from a fork does not get.
env:
  # where Drydock's code is on GitHub, as OWNER/NAME
  DRYDOCK_REPOSITORY: ""
  # its tag or commit
  DRYDOCK_REF: v@VERSION@
  # The address of a Drydock site that you trust, of the same version. Its VM image is used, so it must have the packs
  # that your lessons need.
  DRYDOCK_SITE: ""

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - name: Check the settings
        run: |
          if [ -z "$DRYDOCK_REPOSITORY" ] || [ -z "$DRYDOCK_SITE" ]; then
              echo "::error::Set DRYDOCK_REPOSITORY and DRYDOCK_SITE at the top of .github/workflows/course.yml."
              exit 1
          fi

      - uses: actions/checkout@v6
        with:
          path: course
          persist-credentials: false
      - uses: actions/checkout@v6
        with:
          repository: ${{ env.DRYDOCK_REPOSITORY }}
          ref: ${{ env.DRYDOCK_REF }}
          path: drydock
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 22

      - name: Take the VM image
        working-directory: drydock
        run: npm run drydock -- image use "$DRYDOCK_SITE"
      - name: Lint the course
        working-directory: drydock
        run: npm run drydock -- lint --course "$GITHUB_WORKSPACE/course"
      - name: Solve every lesson
        working-directory: drydock
        run: npm run drydock -- solve --course "$GITHUB_WORKSPACE/course" --prose --jobs auto
      - name: Write the site
        working-directory: drydock
        run: npm run drydock -- site "$RUNNER_TEMP/site" --course "$GITHUB_WORKSPACE/course" --only @ID@ --no-build

      - if: github.ref == format('refs/heads/{0}', github.event.repository.default_branch)
        uses: actions/upload-pages-artifact@v5
        with:
          path: ${{ runner.temp }}/site

  publish:
    if: github.ref == format('refs/heads/{0}', github.event.repository.default_branch)
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.pages.outputs.page_url }}
    steps:
      - id: pages
        uses: actions/deploy-pages@v5
