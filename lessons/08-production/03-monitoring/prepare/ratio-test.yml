rule_files: [/etc/prometheus/rules.yml]
evaluation_interval: 30s
tests:
  # 100 requests in each interval: without errors for two minutes, then with 25.
  - interval: 10s
    input_series:
      - { series: 'shop_requests_total{job="shop",instance="shop:8000",route="/books/<int:number>",status="200"}', values: 9000+90x12 10145+65x12 }
      - { series: 'shop_requests_total{job="shop",instance="shop:8000",route="unknown",status="404"}', values: 100+10x25 }
      - { series: 'shop_requests_total{job="shop",instance="shop:8000",route="/books/<int:number>",status="500"}', values: 100+0x12 105+5x12 }
      - { series: 'shop_requests_total{job="shop",instance="shop:8000",route="/books/<int:number>",status="502"}', values: 100+0x12 115+15x12 }
      - { series: 'shop_requests_total{job="shop",instance="shop:8000",route="/books/<int:number>",status="599"}', values: 100+0x12 105+5x12 }
    promql_expr_test:
      - expr: "count(shop:errors:ratio1m) # With errors in the traffic, the rule must give exactly one number. Add up each side before you divide."
        eval_time: 3m
        exp_samples: [{ value: 1 }]
      - expr: "round(100 * sum(shop:errors:ratio1m)) # In the last minute, 65% of the requests had status 200, 10% had 404, 5% had 500, 15% had 502 and 5% had 599. The rule does not give 0.25."
        eval_time: 3m
        exp_samples: [{ value: 25 }]
      - expr: "count(shop:errors:ratio1m > 0.1 < 0.16) # For the last 30 seconds, 25% of the requests have failed, and before that none. The rule does not cover the whole last minute."
        eval_time: 2m30s
        exp_samples: [{ value: 1 }]
