/**
 * The APIs for topics and brokers.
 *
 * Every node takes them, and passes changes on to the leader.
 */
import type { Api } from "../api.js";
import { alterConfigsApi, describeConfigsApi, incrementalAlterConfigsApi } from "./configs.js";
import { describeLogDirsApi, metadataApis } from "./metadata.js";
import type { AdminParts } from "./parts.js";
import {
  createPartitionsApi,
  createTopicsApi,
  deleteRecordsApi,
  deleteTopicsApi,
} from "./topics.js";
import { unsupportedApis } from "./unsupported.js";

export function adminApis(parts: AdminParts): readonly Api[] {
  const others = [
    describeLogDirsApi,
    createTopicsApi,
    createPartitionsApi,
    deleteTopicsApi,
    deleteRecordsApi,
    describeConfigsApi,
    alterConfigsApi,
    incrementalAlterConfigsApi,
  ].map((make) => make(parts));
  return [...metadataApis(parts), ...others, ...unsupportedApis];
}
