# The front end's client: api/client made a package, and its tests: by itself, against the real daemon, and in a browser.
# Types come from api/openapi.yaml; tools and lockfile are those of tests/http.

FRONTEND           = $(BUILD)/client
FRONTEND_SRCS      = $(wildcard api/client/src/*.ts api/client/src/*/*.ts)
FRONTEND_TESTS     = $(FRONTEND)/tests/client
FRONTEND_TEST_SRCS = $(wildcard tests/client/*.ts tests/client/*/*.ts tests/http/support/*.ts) tests/http/locks/cluster.ts
PACKAGE            = $(FRONTEND)/package

.PHONY: client check-frontend

## make client          the front end's client as an npm package in build/client/package
client: $(PACKAGE)/made

$(FRONTEND)/types/api.d.ts: api/openapi.yaml $(NODE_MODULES)/.package-lock.json
	@mkdir -p $(@D)
	@echo '  GEN $@'
	@$(NODE_MODULES)/.bin/openapi-typescript api/openapi.yaml -o $@ >$@.log 2>&1 || { cat $@.log; exit 1; }

$(FRONTEND)/tsconfig.json: mk/frontend.mk
	@mkdir -p $(@D)
	@ln -sfn $(abspath $(NODE_MODULES)) $(@D)/node_modules
	@printf '{"extends":"%s","compilerOptions":{"rootDir":"%s","rootDirs":["%s","%s"],"outDir":"package/dist"},"include":["%s"]}\n' \
	    $(abspath api/client/tsconfig.json) $(abspath api/client/src) $(abspath api/client/src) \
	    $(abspath $(FRONTEND)/types) '$(abspath api/client/src)/**/*.ts' >$@

$(PACKAGE)/made: $(FRONTEND)/tsconfig.json $(FRONTEND)/types/api.d.ts api/client/tsconfig.json api/client/package.json \
                 api/client/README.md VERSION $(FRONTEND_SRCS)
	@echo '  TSC api/client'
	@rm -rf $(PACKAGE) && mkdir -p $(PACKAGE)
	@$(NODE_MODULES)/.bin/tsc $(TSC_FLAGS) -p $(FRONTEND)/tsconfig.json
	@cp $(FRONTEND)/types/api.d.ts $(PACKAGE)/dist/
	@cp api/client/README.md LICENSE $(PACKAGE)/
	@sed 's/"version": "0.0.0"/"version": "$(VERSION)"/' api/client/package.json >$(PACKAGE)/package.json
	@touch $@

$(FRONTEND)/tests/compiled: $(PACKAGE)/made $(FRONTEND_TEST_SRCS) web/node_modules/.package-lock.json
	@echo '  ESBUILD tests/client'
	@rm -rf $(@D)/client $(@D)/http
	@printf '{"type":"module","imports":{"#client":"./package/dist/node.js","#client/*":"./package/dist/*"}}\n' >$(FRONTEND)/package.json
	@$(STRIP_TYPES) --outbase=tests --outdir=$(@D) $(FRONTEND_TEST_SRCS)
	@touch $@

check-client: $(FRONTEND)/tests/compiled

# Only those.
check-frontend: $(FRONTEND)/tests/compiled $(PROGRAMS)
	@NODE=$(NODE) EVIDENCED_BIN=$(abspath $(O)) tests/http/run $(FRONTEND_TESTS)
