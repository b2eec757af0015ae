# The documentation as a searchable site. .ci/site builds it.
# Its root is the root of the repository, so that the README is the home page and every relative link works as on GitHub.
site_name: Evenkeel
site_description: Disaster recovery and automatic failover for Elasticsearch and OpenSearch on AWS
docs_dir: ../..
# MkDocs refuses a directory inside docs_dir.
site_dir: !ENV SITE_DIR
strict: true
hooks: [navigation.py]

# The theme adds /assets. Terraform's local files may contain secrets.
exclude_docs: |
  /*
  !/*.md
  !/LICENSE
  !/docker-compose.yml
  !/docs/
  !/schemas/
  !/deploy/
  !/assets/
  target/
  .terraform/
  *.tfstate*
  *.tfvars
not_in_nav: |
  /schemas/
  /deploy/

validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

theme:
  name: material
  font: false
  features: [navigation.sections, navigation.footer, content.code.copy, search.highlight]
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default}
    - {media: "(prefers-color-scheme: dark)", scheme: slate}

markdown_extensions:
  - toc: {permalink: true}
  - pymdownx.superfences
