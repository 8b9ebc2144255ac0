/**
 * The APIs for topics and brokers. Every node describes them and changes settings. Only the leader
 * creates, grows, trims and deletes topics.
 */
import type { Api } from "../api.js";
import { alterConfigsApi, describeConfigsApi, incrementalAlterConfigsApi } from "./configs.js";
import { describeLogDirsApi, metadataApi } from "./metadata.js";
import type { AdminParts } from "./parts.js";
import {
  createPartitionsApi,
  createTopicsApi,
  deleteRecordsApi,
  deleteTopicsApi,
} from "./topics.js";

export function adminApis(parts: AdminParts): readonly Api[] {
  return [
    metadataApi,
    describeLogDirsApi,
    createTopicsApi,
    createPartitionsApi,
    deleteTopicsApi,
    deleteRecordsApi,
    describeConfigsApi,
    alterConfigsApi,
    incrementalAlterConfigsApi,
  ].map((make) => make(parts));
}
