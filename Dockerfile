# Builds dsqlsim from the sources. By default the container serves a cluster on ports 5432 and 5433.
#   docker build -t dsqlsim .
#   docker run --rm -p 127.0.0.1:5432-5433:5432-5433 dsqlsim
#   docker run --rm -v "$PWD:/data" --user "$(id -u)" dsqlsim run region-loss --html report.html
FROM maven:3.10-eclipse-temurin-25 AS build
WORKDIR /src
COPY . .
RUN mvn -B -ntp -Parchive -Dquick -Dmaven.test.skip package
RUN mkdir /opt/dsqlsim && tar -xzf simulator/release/target/dsqlsim-*-linux-*.tar.gz -C /opt/dsqlsim --strip-components 1

FROM debian:13-slim
COPY --from=build /opt/dsqlsim /opt/dsqlsim
RUN useradd --create-home --uid 1000 dsqlsim && install -d -o dsqlsim /data && ln -s /opt/dsqlsim/dsqlsim /usr/local/bin/dsqlsim
# The class cache shortens every start.
RUN DSQLSIM_PREPARE=1 dsqlsim --version
USER 1000
WORKDIR /data
# The first start unpacks PostgreSQL into the user's cache.
RUN dsqlsim serve -- true
EXPOSE 5432 5433
HEALTHCHECK --interval=5s --timeout=5s --start-period=60s CMD ["dsqlsim", "serve", "--health"]
ENTRYPOINT ["dsqlsim"]
CMD ["serve", "--listen", "0.0.0.0"]
