cluster_name: Test Cluster
num_tokens: 16
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: SimpleSnitch
commitlog_sync: periodic
commitlog_sync_period: 10s
crypto_provider: [{ class_name: org.apache.cassandra.security.JREProvider }]

# For little memory.
disk_access_mode: standard
commitlog_segment_size: 4MiB
commitlog_total_space: 64MiB
memtable_allocation_type: unslabbed_heap_buffers
networking_cache_size: 8MiB
key_cache_size: 0MiB
counter_cache_size: 0MiB
auto_snapshot: false

# For one slow core.
concurrent_reads: 2
concurrent_writes: 2
concurrent_counter_writes: 2
concurrent_compactors: 1
native_transport_max_threads: 4
dynamic_snitch: false
request_timeout: 30s
read_request_timeout: 30s
range_request_timeout: 30s
write_request_timeout: 30s
counter_write_request_timeout: 30s
native_transport_timeout: 120s
internode_tcp_connect_timeout: 10s
slow_query_log_timeout: 0ms
# The clock jumps when a checkpoint is restored.
internode_timeout: false
