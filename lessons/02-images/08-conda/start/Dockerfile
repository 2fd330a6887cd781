FROM mambaorg/micromamba:2
WORKDIR /analysis
COPY environment.yml .
# The image's user has the number 57439.
RUN --mount=type=cache,target=/opt/conda/pkgs,uid=57439 \
    micromamba install -y -n base --no-pyc -f environment.yml
COPY river.py flow.csv ./
CMD ["python", "river.py"]
