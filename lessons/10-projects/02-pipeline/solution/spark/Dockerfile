FROM python:3.13-slim AS driver
RUN pip install --target /libraries cassandra-driver

FROM apache/spark:4.0.1
COPY --from=driver /libraries /opt/libraries
ENV PYTHONPATH=/opt/libraries
