services:
  gate:
    {{gate-key}}: !reset null
    ports: !override ["9{{pier}}1-9{{pier}}{{gates}}:8000"]
