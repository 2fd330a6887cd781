FROM python:3.13-slim
WORKDIR /app/
COPY ./requirements.txt ./
RUN pip3 install --no-cache-dir \
    --requirement requirements.txt
COPY app.py /app/
ENTRYPOINT ["python3"]
CMD ["./app.py"]
