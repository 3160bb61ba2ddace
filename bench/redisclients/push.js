// ioredis with its default settings. sidebyside/failoverlibraries.py describes the arguments and the lines.
import { createInterface } from "node:readline";
import { Redis } from "ioredis";

const [master, ...addresses] = process.argv.slice(2);
const servers = addresses.map((address) => address.split(":")).map(([host, port]) => ({ host, port: Number(port) }));
const client = new Redis(master === "-" ? servers[0] : { name: master, sentinels: servers });

for await (const line of createInterface({ input: process.stdin })) {
  try {
    await client.rpush(...line.split(" "));
    console.log("ok");
  } catch (error) {
    console.log(JSON.stringify(String(error)));
  }
}
client.disconnect();
