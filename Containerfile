# Sluice for systems other than Debian. See docs/how-to/operate/install.md#in-a-container.
ARG BASE=debian:13

# The context is either a folder with Sluice's Debian package, or the source, from which the package is then built.
FROM $BASE AS build
WORKDIR /source
COPY . .
RUN if [ -e CMakeLists.txt ]; then \
      bash -ec 'source tools/lib.sh; need_packages build; configure build -DCMAKE_BUILD_TYPE=Release; build build' \
      && cpack --config build/CPackConfig.cmake -G DEB -B /package; \
    else install -D -t /package sluice*.deb; fi

FROM $BASE
COPY --from=build /package/*.deb /tmp/
RUN export DEBIAN_FRONTEND=noninteractive && apt-get update && apt-get upgrade -y \
 && apt-get install -y --no-install-recommends /tmp/*.deb age \
 && apt-get clean && rm -rf /tmp/*.deb /var/lib/apt/lists/* \
 && install -d -o sluice -g sluice -m 0700 /var/lib/sluice
USER sluice
ENV SLUICE_ADMIN_KEY_FILE=/var/lib/sluice/admin.key
VOLUME /var/lib/sluice
EXPOSE 8080
ENTRYPOINT ["sluiced", "--data", "/var/lib/sluice"]
CMD ["--listen", "0.0.0.0:8080"]
