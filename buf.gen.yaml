version: v2
plugins:
  - local: [node, node_modules/ts-proto/protoc-gen-ts_proto]
    out: src/gen
    opt:
      - outputServices=grpc-js
      - esModuleInterop=true
      - importSuffix=.js
      - env=node
      - forceLong=bigint
      - oneof=unions-value
      - useExactTypes=false
      - outputJsonMethods=false
      - removeEnumPrefix=true
      - unrecognizedEnum=false
      - outputPartialMethods=false
      - unknownFields=false
      - enumsAsLiterals=true
