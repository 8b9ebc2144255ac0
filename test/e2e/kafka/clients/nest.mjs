/**
 * A NestJS microservice that adds numbers, and a client that prints its answers. The argument is the
 * list of brokers. The decorators are called as functions, because nothing compiles this file.
 */
import "reflect-metadata";
import { Controller, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { ClientKafka, MessagePattern, Transport } from "@nestjs/microservices";
import { firstValueFrom } from "rxjs";

class Sums {
  add({ numbers }) {
    return { sum: numbers.reduce((sum, number) => sum + number, 0) };
  }
}
MessagePattern("sums")(
  Sums.prototype,
  "add",
  Object.getOwnPropertyDescriptor(Sums.prototype, "add"),
);
Controller()(Sums);

function Service() {}
Module({ controllers: [Sums] })(Service);

const optionsOf = (groupId) => ({
  client: { brokers: process.argv[2].split(","), logLevel: 0, connectionTimeout: 10_000 },
  consumer: { groupId, maxWaitTimeInMs: 100 },
  subscribe: { fromBeginning: true },
});

const options = { transport: Transport.KAFKA, options: optionsOf("sums"), logger: false };
const service = await NestFactory.createMicroservice(Service, options);
const client = new ClientKafka(optionsOf("caller"));
client.subscribeToResponseOf("sums");
await Promise.all([service.listen(), client.connect()]);

for (const numbers of [
  [1, 2],
  [3, 4, 5],
]) {
  const { sum } = await firstValueFrom(client.send("sums", { numbers }));
  console.log(sum);
}
await Promise.all([client.close(), service.close()]);
