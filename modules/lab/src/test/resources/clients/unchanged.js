// Writes with the official client and its defaults. Prints the index that has received each write, or the error.
const dns = require('node:dns')
const fs = require('node:fs')
const { setTimeout: sleep } = require('node:timers/promises')
const { Client } = require('@elastic/elasticsearch')

const [url, hosts] = process.argv.slice(2)
const lookup = dns.lookup
// Stands in for the resolver of the host.
dns.lookup = (_name, ...rest) => lookup(fs.readFileSync(hosts, 'utf8').split(' ')[0], ...rest)

async function main () {
  const client = new Client({ node: url })
  for (;;) {
    try {
      console.log('written to', (await client.index({ index: 'orders', document: {} }))._index)
    } catch (error) {
      console.log('failed:', error.name)
    }
    await sleep(200)
  }
}
main()
