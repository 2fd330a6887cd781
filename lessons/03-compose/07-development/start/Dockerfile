FROM python:3.13-slim
WORKDIR /app
COPY requirements.txt .
RUN --mount=type=cache,target=/downloads \
    pip install --cache-dir /downloads -r requirements.txt
COPY . .
CMD ["python", "-u", "app.py"]
