# What boot.sh changes in its copy of examples/complete. None of it reaches the user data.
locals {
  size = {
    nat_gateways = 1
    master       = "t3.medium"
    run          = "t3.medium"
    groups       = { data = { roles = ["data", "ingest"], instance_type = "t3.medium", min_size = 1 } }
  }

  # The lab's Elasticsearch has no module for S3, and a container cannot raise vm.max_map_count.
  settings = { "path.repo" = "/snapshots", "node.store.allow_mmap" = false }
  repositories = { for side in keys(local.sides) : side => {
    for owner in keys(local.sides) : owner => { type = "fs", settings = { location = owner, readonly = owner != side } }
  } }
}
