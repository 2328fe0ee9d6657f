# The description of the API: made from the service's own tables and the words in api/prose.yaml, so that it cannot differ
# from what the service does.

NODE ?= node
NPM  ?= npm

# A user who only builds the console does not wait for the tools of the checks.
NPM_SCOPE    = $(if $(filter-out all console console-if-possible example install programs,$(MAKECMDGOALS)),all,console)
NPM_PACKAGES = node_modules/.installed-$(NPM_SCOPE)
NPM_CI       = $(NPM) ci --prefer-offline --no-progress --loglevel=error $(if $(filter console,$(NPM_SCOPE)),--omit=dev,--include=dev)

# Twice, in case the registry was away for a moment.
$(NPM_PACKAGES): package.json package-lock.json
	@echo '  NPM'
	@echo 'Installing packages from npm. This can take some minutes.'
	@$(NPM_CI) || $(NPM_CI)
	@touch $@ node_modules/.installed-console

DESCRIBE     := $(O)/tools/describe
API_MADE      = $(BUILD)/api
API_FILES     = $(addprefix api/,openapi.yaml openapi-3.0.json openapi.json openapi-core.json problems) \
                src/ctl/routes.def web/src/rules/audit-labels.ts
REDOCLY       = env REDOCLY_TELEMETRY=off REDOCLY_SUPPRESS_UPDATE_NOTICE=true node_modules/.bin/redocly

# Below node_modules, where it finds its packages wherever BUILD is.
API_GENERATOR = node_modules/.cache/evidenced/generate.mjs

.PHONY: api lint-api

$(DESCRIBE): $(O)/tools/describe.o $(LIB)
	@echo '  LD $(PROFILE) $(@F)'
	@$(CC) $(ALL_LDFLAGS) -o $@ $< $(LIB) $(ALL_LIBS)

## make api             write the OpenAPI files, api/problems, evidencectl's routes and the console's audit labels; fails if they were out of date
api: $(DESCRIBE) $(NPM_PACKAGES)
	@rm -rf $(API_MADE) && mkdir -p $(API_MADE)
	@$(DESCRIBE) >$(API_MADE)/tables.json
	@node_modules/.bin/esbuild --bundle --platform=node --format=esm --log-level=warning api/generate.mjs \
	    --packages=external --outfile=$(API_GENERATOR)
	@$(NODE) $(API_GENERATOR) $(API_MADE)/tables.json $(API_MADE) api/prose.yaml $(call files-in,src,api.yaml)
	@api/update $(API_MADE) $(API_FILES)

# lint-api: check the descriptions with redocly, and the types of their generator
lint-api: $(NPM_PACKAGES)
	@$(if-web-changed) $(REDOCLY) lint --config api/redocly.yaml api/openapi.yaml $(sort $(wildcard api/openapi*.json))
	@$(if-web-changed) node_modules/.bin/tsc -p api

# The front end's client: api/client made a package, and its tests: by itself, against the real daemon, and in a browser.
# Types come from api/openapi.yaml.

FRONTEND           = $(BUILD)/client
FRONTEND_SRCS      = $(wildcard api/client/src/*.ts api/client/src/*/*.ts)
FRONTEND_TESTS     = $(FRONTEND)/tests/client
FRONTEND_TEST_SRCS = $(wildcard tests/client/*.ts tests/client/*/*.ts tests/http/support/*.ts) tests/http/locks/cluster.ts
PACKAGE            = $(FRONTEND)/package

.PHONY: client check-frontend

# client: the front end's client as an npm package in build/client/package
client: $(PACKAGE)/made

$(FRONTEND)/types/api.d.ts: api/openapi.yaml $(NPM_PACKAGES)
	@mkdir -p $(@D)
	@echo '  GEN $@'
	@node_modules/.bin/openapi-typescript $< -o $@ >$@.log 2>&1 || { cat $@.log; exit 1; }

$(FRONTEND)/tsconfig.json: mk/api.mk
	@mkdir -p $(@D)
	@printf '{"extends":"%s","compilerOptions":{"rootDir":"%s","rootDirs":["%s","%s"],"outDir":"package/dist"},"include":["%s"]}\n' \
	    $(abspath api/client/tsconfig.json) $(abspath api/client/src) $(abspath api/client/src) \
	    $(abspath $(FRONTEND)/types) '$(abspath api/client/src)/**/*.ts' >$@

$(PACKAGE)/made: $(FRONTEND)/tsconfig.json $(FRONTEND)/types/api.d.ts api/client/tsconfig.json api/client/package.json \
                 api/client/README.md VERSION $(FRONTEND_SRCS)
	@echo '  TSC api/client'
	@rm -rf $(PACKAGE) && mkdir -p $(PACKAGE)
	@node_modules/.bin/tsc $(TSC_FLAGS) -p $(FRONTEND)/tsconfig.json
	@cp $(FRONTEND)/types/api.d.ts $(PACKAGE)/dist/
	@cp api/client/README.md LICENSE $(PACKAGE)/
	@sed 's/"version": "0.0.0"/"version": "$(VERSION)"/' api/client/package.json >$(PACKAGE)/package.json
	@touch $@

$(FRONTEND)/tests/compiled: $(PACKAGE)/made $(FRONTEND_TEST_SRCS) $(NPM_PACKAGES)
	@echo '  ESBUILD tests/client'
	@rm -rf $(@D)/client $(@D)/http
	@printf '{"type":"module","imports":{"#client":"./package/dist/index.js","#client/*":"./package/dist/*"}}\n' >$(FRONTEND)/package.json
	@$(STRIP_TYPES) --outbase=tests --outdir=$(@D) $(FRONTEND_TEST_SRCS)
	@touch $@

check-client: $(FRONTEND)/tests/compiled

# Only those.
check-frontend: $(FRONTEND)/tests/compiled $(PROGRAMS)
	@NODE=$(NODE) EVIDENCED_BIN=$(abspath $(O)) tests/http/run $(FRONTEND_TESTS)

# C# clients. Their tools are large, so only this stage fetches them.

NSWAG_TOOLS = $(BUILD)/nswag

.PHONY: check-nswag

$(NSWAG_TOOLS)/made: tools/fetch-conda-program mk/api.mk
	@rm -rf $(@D)
	@tools/fetch-conda-program dotnet dotnet=10 $(abspath $(@D)) lib/dotnet
	@$(NPM) install --prefix $(@D) --no-save --no-audit --ignore-scripts --loglevel=error nswag@14.7.1
	@touch $@

# check-nswag: do the C# clients that NSwag generates compile, save, read their refusals, send and get files, and clear settings?
check-nswag: $(NSWAG_TOOLS)/made $(BUILD)/http/compiled $(PROGRAMS)
	@NSWAG_TOOLS=$(abspath $(NSWAG_TOOLS)) $(RUN_NODE) $(CLIENT)/nswag
