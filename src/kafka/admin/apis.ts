/**
 * The APIs for topics and brokers.
 *
 * Every node takes them, and passes changes on to the leader.
 */
import type { Api } from "../api.ts";
import { alterConfigsApi, describeConfigsApi, incrementalAlterConfigsApi } from "./configs.ts";
import { describeLogDirsApi, metadataApis } from "./metadata.ts";
import type { AdminParts } from "./parts.ts";
import {
  createPartitionsApi,
  createTopicsApi,
  deleteRecordsApi,
  deleteTopicsApi,
} from "./topics.ts";
import { unsupportedApis } from "./unsupported.ts";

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
