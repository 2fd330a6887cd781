FROM python:3.13-slim
COPY store.py /
CMD ["python", "/store.py"]
