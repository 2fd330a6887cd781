FROM python:3.13-slim
WORKDIR /app/
ENTRYPOINT ["python3"]
CMD ["app.py"]
