FROM python:3.13-slim
WORKDIR /app
RUN pip install flask gunicorn psycopg2-binary
COPY app.py .
USER nobody
CMD ["gunicorn", "--bind", "0.0.0.0:8000", "--timeout", "300", "app:app"]
