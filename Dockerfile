# An image with swift-ceph-mon, monstore-tool, monctl and monbench:
#   docker build --build-arg SOURCE_COMMIT=$(tools/lib/commit) --tag swift-ceph-mon .
#   docker run --detach --name mon --volume mon:/var/lib/ceph swift-ceph-mon
#   docker exec mon monctl status
#   docker run --rm --volume /var/lib/ceph/mon/ceph-a:/store:ro swift-ceph-mon monstore-tool summary /store
# deploy/container/entrypoint lists the environment variables. compose.yaml runs three monitors.
# tools/verify/image tests the image with Podman.

FROM swift:6.3-bookworm AS build
WORKDIR /src
# Dependencies get a separate layer, because they change less often than the sources.
COPY tools/setup tools/setup
COPY tools/lib/script.sh tools/lib/script.sh
RUN tools/setup && apt-get install --yes --no-install-recommends help2man
# The programs' layer has no pages or settings, so that editing those repeats the build only if SOURCE_COMMIT changes.
COPY Package.swift LICENSE NOTICE ./
COPY Sources Sources
COPY Tests Tests
COPY tools tools
# The context has no history, and a label cannot come from a build step.
ARG SOURCE_COMMIT=unknown
RUN tools/release --untested
COPY . .
RUN tools/package

# To export only the programs and their licenses: docker build --target programs --output DIRECTORY .
FROM scratch AS programs
COPY --from=build /src/.build-release/files/ /

FROM debian:bookworm-slim
# The user ceph has the uid that Debian reserves for Ceph (64045), so it can read the store of a monitor installed from
# Debian. For a store with another owner: docker run --user "$(stat --format %u:%g STORE)".
RUN --mount=type=bind,from=build,source=/src/.build-release/packages,target=/packages \
    apt-get update \
    && apt-get install --yes --no-install-recommends /packages/*.deb \
    && rm -rf /var/lib/apt/lists/*
# The slim image makes dpkg skip most of /usr/share/doc, where the packages have these files.
COPY --from=build /src/LICENSE /src/NOTICE /src/.build-release/files/THIRD-PARTY-LICENSES /usr/share/licenses/swift-ceph-mon/
COPY deploy/container/entrypoint deploy/container/healthcheck /usr/bin/
# The tools take a mounted ceph.conf, or else the one that the entrypoint writes.
ENV CEPH_CONF=/etc/ceph/ceph.conf,/var/lib/ceph/ceph.conf
ARG SOURCE_COMMIT=unknown
LABEL org.opencontainers.image.version=0.12.0 org.opencontainers.image.revision=$SOURCE_COMMIT
USER ceph
VOLUME /var/lib/ceph
EXPOSE 3300 6789 9293
HEALTHCHECK CMD ["healthcheck"]
ENTRYPOINT ["entrypoint"]
