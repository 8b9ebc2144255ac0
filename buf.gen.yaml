version: v2
plugins:
  # scripts/tools.ts puts it in the path.
  - local: protoc-gen-ts_proto
    out: src/gen
    # Of google/rpc/error_details.proto, errors use only ErrorInfo and RetryInfo.
    exclude_types:
      - google.rpc.BadRequest
      - google.rpc.DebugInfo
      - google.rpc.Help
      - google.rpc.LocalizedMessage
      - google.rpc.PreconditionFailure
      - google.rpc.QuotaFailure
      - google.rpc.RequestInfo
      - google.rpc.ResourceInfo
    opt:
      - outputServices=grpc-js
      - esModuleInterop=true
      - importSuffix=.js
      - env=node
      - forceLong=bigint
      - useJsTypeOverride=true
      - oneof=unions-value
      - useExactTypes=false
      - outputJsonMethods=false
      - removeEnumPrefix=true
      - unrecognizedEnum=false
      - outputPartialMethods=false
      - unknownFields=false
      - enumsAsLiterals=true
